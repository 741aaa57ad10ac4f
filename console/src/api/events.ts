/** Splits the text of an event stream into whole events, and keeps the rest. */
export function takeEvents(buffer: string): { events: string[]; rest: string } {
  const parts = buffer.split('\n\n');
  const rest = parts.pop() ?? '';
  const events = parts.flatMap((part) =>
    part
      .split('\n')
      .filter((line) => line.startsWith('data:'))
      .map((line) => line.slice('data:'.length).trim()),
  );
  return { events, rest };
}

/**
 * Reads server-sent events until the response ends. `EventSource` could not send the token in a
 * header.
 *
 * @param onPiece is called for whatever arrives, also for signs of life without an event
 */
export async function readEvents(
  response: Response,
  onEvent: (event: string) => void,
  onPiece: () => void,
): Promise<void> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  if (!reader) return;
  let buffer = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    onPiece();
    const { events, rest } = takeEvents(buffer + value);
    buffer = rest;
    events.forEach(onEvent);
  }
}
