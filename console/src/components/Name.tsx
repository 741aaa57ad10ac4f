import { Typography } from 'antd';
import { Link } from 'react-router';
import { plain } from './text';

interface Props {
  text: string;
  to?: string;
}

/** Name that users chose, whole and with all its characters visible. */
export function Name({ text, to }: Props) {
  const shown = plain(text);
  const cut = <span title={shown}>{shown}</span>;
  return to === undefined ? (
    <span className="name">{cut}</span>
  ) : (
    <Link className="name" to={to}>
      {cut}
    </Link>
  );
}

/** Code that can be copied. */
export function Code({ text }: { text: string }) {
  return (
    <Typography.Text code copyable={{ text }}>
      {plain(text)}
    </Typography.Text>
  );
}
