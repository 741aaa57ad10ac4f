import { SearchOutlined } from '@ant-design/icons';
import { Input, type InputRef } from 'antd';
import { useEffect, useRef, useState } from 'react';

const PAUSE_MILLIS = 300;

interface Props {
  value: string;
  onSearch: (value: string) => void;
  label: string;
  /** Whether the key `/` leads here. */
  main?: boolean;
  autoFocus?: boolean;
}

/** Searches when typing pauses. */
export function SearchField({ value, onSearch, label, main = false, autoFocus = false }: Props) {
  const [typed, setTyped] = useState(value);
  const [shown, setShown] = useState(value);
  const field = useRef<InputRef>(null);
  if (value !== shown) {
    setShown(value);
    setTyped(value);
  }

  useEffect(() => {
    if (typed === value) return undefined;
    const timer = setTimeout(() => onSearch(typed), PAUSE_MILLIS);
    return () => clearTimeout(timer);
  }, [typed, value, onSearch]);

  useEffect(() => {
    if (!main) return undefined;
    const onKey = (event: KeyboardEvent) => {
      const inText = (event.target as HTMLElement).closest('input, textarea, [contenteditable]');
      if (event.key === '/' && !inText) {
        event.preventDefault();
        field.current?.focus({ cursor: 'all' });
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [main]);

  return (
    <Input
      ref={field}
      className="search"
      allowClear
      autoFocus={autoFocus}
      prefix={main ? <SearchOutlined /> : null}
      placeholder={label}
      aria-label={label}
      value={typed}
      onChange={(event) => setTyped(event.target.value)}
      onPressEnter={() => onSearch(typed)}
    />
  );
}
