import { Select, type SelectProps } from 'antd';
import type { Namespace } from '../../api/types';
import { protectionOf, useScope } from '../../app/session';
import { labelOf } from '../../app/useAddressScope';
import { NamespaceTag } from '../NamespaceTag';

/** Choice of one of some namespaces, in which the protected ones are marked. */
export function NamespaceSelect({ among, ...select }: SelectProps<string> & { among: Namespace[] }) {
  const scope = useScope();
  return (
    <Select<string>
      popupMatchSelectWidth={false}
      showSearch={{ optionFilterProp: 'title' }}
      {...select}
      options={among.map(({ namespace: id }) => ({
        value: id,
        title: labelOf(among, id),
        label: protectionOf(scope, id) ? <NamespaceTag scope={scope} id={id} /> : labelOf(among, id),
      }))}
    />
  );
}
