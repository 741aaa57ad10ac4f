import { plain } from './text';

/** Shows a message of the server. The parts between backticks appear as code. */
export function WithCode({ text }: { text: string }) {
  return plain(text)
    .split(/`([^`]+)`/)
    .map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));
}
