import { useQuery } from '@tanstack/react-query';
import { Checkbox } from 'antd';
import { listConfigs } from '../../api/configs';
import { useScope } from '../../app/session';
import { useTranslation } from '../../i18n';

interface Props {
  isOn: boolean;
  onChange: (isOn: boolean) => void;
}

/** Offers to list the internal configurations of the AI registry, if there are any. */
export function InternalToggle({ isOn, onChange }: Props) {
  const { t } = useTranslation();
  const { namespaceId } = useScope();
  const filter = { namespaceId, internal: true, pageNo: 1, pageSize: 1 };
  const { data } = useQuery({
    queryKey: ['configs', 'list', filter],
    queryFn: ({ signal }) => listConfigs(filter, signal),
  });
  const count = data?.totalCount ?? 0;
  if (count === 0) return null;
  return (
    <div className="filters">
      <Checkbox checked={isOn} onChange={({ target }) => onChange(target.checked)}>
        {t('Show the internal configurations of MCP servers, agents, skills and prompts ({count})', { count })}
      </Checkbox>
    </div>
  );
}
