import { useQuery } from '@tanstack/react-query';
import { readDependencies } from '../../api/dependencies';
import type { ServiceKey } from '../../api/types';
import { SilentNodes } from '../../components/status/SilentNodes';
import { useTranslation } from '../../i18n';
import { callersOf } from './neighbours';

/** Warns that a service is about to lose its last instance, and names its callers. */
export function LastInstance({ place }: { place: ServiceKey }) {
  const { t } = useTranslation();
  const { data, isError, isFetching } = useQuery({
    queryKey: ['dependencies', place],
    queryFn: () => readDependencies(place),
    staleTime: 0,
  });
  const names = [...new Set(data ? callersOf(data).map((one) => one.name) : [])];
  return (
    <>
      <p>{t('It is the last usable instance. Without it, clients get no instances.')}</p>
      {isError && <p className="problem">{t('The affected applications could not be loaded.')}</p>}
      {isFetching && <p>{t('Looking for subscribers …')}</p>}
      {data && !isFetching && !isError && (
        <p className="remarks">
          {names.length === 0
            ? t('No other subscriber was found.')
            : t('These applications subscribe to this service: {names}', {
                names: names.join(', '),
              })}
        </p>
      )}
      <p className="muted">
        {t(
          'Pharos knows only subscribers. It does not know callers that use DNS, query without subscribing, or are behind a link.',
        )}
      </p>
      <SilentNodes nodes={data?.silentNodes ?? []} />
    </>
  );
}
