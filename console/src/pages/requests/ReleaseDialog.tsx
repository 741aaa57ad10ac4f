import { releaseRequest, requestSubject, type Change, type ChangeRequest } from '../../api/review';
import { useSeen } from '../../components/changes/useSeen';
import { useTranslation } from '../../i18n';
import { GrayDialog } from '../configs/GrayDialog';

/** Returns whether a gray release has something to give of a change. */
export const hasNewContent = ({ before, after }: Change): boolean => after !== undefined && after.md5 !== before?.md5;

/** Gives the contents of a request to some clients. */
export function ReleaseDialog({ request: opened, onClose }: { request: ChangeRequest; onClose: () => void }) {
  const { t } = useTranslation();
  const [request, save] = useSeen(opened, requestSubject(opened));
  const { namespaceId, changes } = request;
  return (
    <GrayDialog
      places={changes.filter(hasNewContent).map(({ groupName, dataId }) => ({ namespaceId, groupName, dataId }))}
      rule={request.gray ?? ''}
      note={t(
        'These clients receive the new contents of the request. Deletions and all other clients wait until it is published.',
      )}
      release={(clients) => save(() => releaseRequest(request, clients))}
      onClose={onClose}
    />
  );
}
