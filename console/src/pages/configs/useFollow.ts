import { useUrlState } from '../../components/navigation/useUrlState';

const INITIAL = { follow: false };

const currentPath = () => location.hash.split('?')[0];

/** Returns whether the page of a configuration follows a publication, and what makes it do so. */
export function useFollow(): [boolean, () => void] {
  const [{ follow }, setState] = useUrlState(INITIAL);
  const path = currentPath();
  const start = () => {
    // The router would lead a user back who has left the page during the publish.
    if (currentPath() === path) setState({ follow: true });
  };
  return [follow, start];
}
