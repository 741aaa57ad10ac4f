import { Select } from 'antd';
import { useTranslation } from '../../i18n';

interface Props {
  value: string;
  onChange: (state: string) => void;
}

/** Chooses instances by their state, or the services that have such an instance. */
export function StateFilter({ value, onChange }: Props) {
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
      ]}
    />
  );
}
