import { DeleteOutlined, PlusOutlined } from '@ant-design/icons';
import { Button, Form, Input, Tag, Tooltip } from 'antd';
import { useTranslation } from '../../i18n';
import { plain } from '../text';

type Values = Record<string, string>;

const SHOWN = 3;

/** Returns whether a link has added this key, to mark an instance as a copy. */
const isCopyMark = (key: string) => key === 'sourceClusterId' || key === 'pharos.link';

/** Metadata in a line. */
export function Metadata({ values }: { values: Values }) {
  // Clients and links set these for the server; they tell least of an instance.
  const isTechnical = ([key]: Row) => key.startsWith('preserved.') || isCopyMark(key);
  const all = Object.entries(values);
  const entries = [...all.filter((one) => !isTechnical(one)), ...all.filter(isTechnical)];
  if (entries.length === 0) return <span className="muted">–</span>;
  const rest = entries.slice(SHOWN);
  return (
    <span className="tags">
      {entries.slice(0, SHOWN).map(([key, value]) => (
        <Tag key={key} title={plain(`${key}=${value}`)}>
          {plain(`${key}=${value}`)}
        </Tag>
      ))}
      {rest.length > 0 && (
        <Tooltip
          trigger={['hover', 'focus']}
          title={<div className="lines">{rest.map(([key, value]) => plain(`${key}=${value}`)).join('\n')}</div>}
        >
          <Tag tabIndex={0}>+{rest.length}</Tag>
        </Tooltip>
      )}
    </span>
  );
}

export type Row = [key: string, value: string];

export const toRows = (values: Values): Row[] => Object.entries(values);

export const fromRows = (rows: Row[]): Values => Object.fromEntries(rows.filter(([key]) => key !== ''));

interface EditorProps {
  value?: Row[];
  onChange?: (rows: Row[]) => void;
}

/** The field `metadata` of a form. It refuses the rows that saving would drop. */
export function MetadataField({ extra }: { extra?: string }) {
  const { t } = useTranslation();
  const problemOf = (rows: Row[]) => {
    if (rows.some(([key, value]) => key === '' && value !== '')) return t('Each value needs a key.');
    const keys = rows.map(([key]) => key).filter((key) => key !== '');
    const twin = keys.find((key, index) => keys.indexOf(key) !== index);
    return twin === undefined ? undefined : t('The key {key} is there twice.', { key: plain(twin) });
  };
  const validator = (_: unknown, rows: Row[] = []) => {
    const problem = problemOf(rows);
    return problem === undefined ? Promise.resolve() : Promise.reject(new Error(problem));
  };
  return (
    <Form.Item name="metadata" label={t('Metadata')} extra={extra} rules={[{ validator }]}>
      <MetadataEditor />
    </Form.Item>
  );
}

/** Edits metadata as rows of keys and values. */
function MetadataEditor({ value = [], onChange = () => undefined }: EditorProps) {
  const { t } = useTranslation();
  const replace = (index: number, row: Row) => onChange(value.map((old, i) => (i === index ? row : old)));
  return (
    <div className="metadata">
      {value.map(([key, text], index) => (
        <div key={index} className="metadata-row">
          <Input
            value={key}
            placeholder={t('Key')}
            aria-label={t('Key')}
            onChange={(event) => replace(index, [event.target.value, text])}
          />
          <Input
            value={text}
            placeholder={t('Value')}
            aria-label={t('Value')}
            onChange={(event) => replace(index, [key, event.target.value])}
          />
          <Button
            type="text"
            icon={<DeleteOutlined />}
            aria-label={t('Remove')}
            onClick={() => onChange(value.filter((_, i) => i !== index))}
          />
        </div>
      ))}
      <Button type="dashed" icon={<PlusOutlined />} onClick={() => onChange([...value, ['', '']])} block>
        {t('Add an entry')}
      </Button>
    </div>
  );
}
