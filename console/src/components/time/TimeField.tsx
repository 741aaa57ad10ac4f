import { Input } from 'antd';
import { useState } from 'react';
import { clock } from './time';

interface Props {
  label: string;
  /** Milliseconds since 1970, or 0 for no time. */
  value: number;
  onChange: (millis: number) => void;
}

/** Field for a date and a time in the zone of the browser. An incomplete time counts as no time. */
export function TimeField({ label, value, onChange }: Props) {
  // The browser keeps a half-typed time only if nobody sets the field.
  const [first] = useState(value > 0 ? clock(value).replace(' ', 'T') : '');
  return (
    <label className="time-field">
      {label}
      <Input
        type="datetime-local"
        step={1}
        max="9999-12-31T23:59:59"
        defaultValue={first}
        onChange={({ target }) => onChange(Math.max(new Date(target.value).getTime() || 0, 0))}
      />
    </label>
  );
}
