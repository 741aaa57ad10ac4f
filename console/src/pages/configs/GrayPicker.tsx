import { useQuery } from '@tanstack/react-query';
import { Button, Checkbox, Form, Input, Space, Tag } from 'antd';
import { useId } from 'react';
import { listListeningClients } from '../../api/configs';
import type { ConfigKey } from '../../api/types';
import { explain } from '../../components/status/Failure';
import { errorOf } from '../../components/forms/nameRules';
import { numberProblem } from '../../components/forms/numbers';
import { addressesIn, plain } from '../../components/text';
import { useTranslation } from '../../i18n';
import { PERCENTAGES, percentOf, reaches, type TypedClients } from './grayClients';
import { nameOf } from './listenerName';

const STEPS = [5, 25, 50, 100];
const ASKED_CONFIGS = 10;
const OFFERED = 100;

/** Returns the first addresses that listen to some configurations, each with its application. */
async function findListeners(places: ConfigKey[]) {
  const pages = await Promise.all(
    places.slice(0, ASKED_CONFIGS).map((place) => listListeningClients(place, 1, OFFERED)),
  );
  return {
    apps: [...new Map(pages.flatMap((page) => page.pageItems).map((one) => [one.ip, nameOf(one)]))],
    hasMore: places.length > ASKED_CONFIGS || pages.some((page) => page.totalCount > OFFERED),
  };
}

interface Props {
  /** The configurations whose listeners are offered. */
  places: ConfigKey[];
  value: TypedClients;
  onChange: (value: TypedClients) => void;
}

/** Chooses the clients of a gray release: addresses, a percentage, or both. */
export function GrayPicker({ places, value, onChange }: Props) {
  const { t } = useTranslation();
  const id = useId();
  const { data, error } = useQuery({
    queryKey: ['listeners', places.slice(0, ASKED_CONFIGS)],
    queryFn: () => findListeners(places),
    gcTime: 0,
  });
  const chosen = addressesIn(value.addresses);
  const isWrong = chosen.length === 0 && value.addresses.trim() !== '';
  const isReached = (ip: string) => reaches({ addresses: chosen, percent: percentOf(value) }, ip);
  const toggle = (ip: string) => {
    const next = chosen.includes(ip) ? chosen.filter((one) => one !== ip) : [...chosen, ip];
    onChange({ ...value, addresses: next.join(', ') });
  };

  return (
    <Form layout="vertical" component="div" className="gray-picker">
      <Form.Item label={t('Addresses')} htmlFor={`${id}-addresses`}>
        <Input
          id={`${id}-addresses`}
          autoFocus
          value={value.addresses}
          status={isWrong ? 'error' : ''}
          aria-invalid={isWrong}
          placeholder={t('Pick listeners below, or type addresses')}
          onChange={({ target }) => onChange({ ...value, addresses: target.value })}
        />
        <div className="picks" role="group" aria-label={t('Listeners')}>
          {isWrong && <span className="problem">{t('Type IP addresses, with commas between.')}</span>}
          {data?.apps.map(([ip, app]) => (
            <Checkbox key={ip} disabled={isWrong} checked={chosen.includes(ip)} onChange={() => toggle(ip)}>
              <code>{plain(ip)}</code> <span className="muted">{plain(app)}</span>{' '}
              {isReached(ip) && <Tag color="gold">{t('Gray')}</Tag>}
            </Checkbox>
          ))}
          <span className="muted">
            {data?.apps.length === 0 && t('No client listens now.')}
            {data?.hasMore && t('More may listen; type their addresses.')}
            {error && explain(error, t)}
          </span>
        </div>
      </Form.Item>
      <Form.Item
        label={t('Percentage of all addresses')}
        htmlFor={`${id}-percent`}
        {...errorOf(value.percent.trim() === '' ? undefined : numberProblem(value.percent, PERCENTAGES, t))}
        extra={t('A larger percentage keeps the clients of a smaller one. With few listeners, the share is rough.')}
      >
        <Space wrap size={4}>
          <Input
            id={`${id}-percent`}
            className="number"
            inputMode="numeric"
            suffix="%"
            value={value.percent}
            onChange={({ target }) => onChange({ ...value, percent: target.value })}
          />
          {STEPS.map((percent) => (
            <Button key={percent} onClick={() => onChange({ ...value, percent: String(percent) })}>
              {`${percent}%`}
            </Button>
          ))}
        </Space>
        <div role="status">
          {data &&
            data.apps.length > 0 &&
            t('The gray release reaches {count} of {all} listed {all:address|addresses}.', {
              count: data.apps.filter(([ip]) => isReached(ip)).length,
              all: data.apps.length,
            })}
        </div>
      </Form.Item>
    </Form>
  );
}
