import { Select } from 'antd';
import { useTranslation } from '../../i18n';

/** Selects the services that nobody can call. */
export const NO_USABLE = 'NO_USABLE';

interface Props {
  value: string;
  /** Whether the list shows services, and not instances. */
  ofServices?: boolean;
  onChange: (state: string) => void;
}

/** Chooses instances by their state, or the services that have such an instance. */
export function StateFilter({ value, ofServices = false, onChange }: Props) {
  const { t } = useTranslation();
  return (
    <Select
      className="search"
      aria-label={t('State of instances')}
      value={value}
      onChange={onChange}
      options={[
        { value: '', label: t('Instances in any state') },
        { value: 'CALLABLE', label: t('Usable instances') },
        { value: 'UNHEALTHY', label: t('Unhealthy instances') },
        { value: 'DISABLED', label: t('Switched off instances') },
        ...(ofServices ? [{ value: NO_USABLE, label: t('No usable instance') }] : []),
      ]}
    />
  );
}
