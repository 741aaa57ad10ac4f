import { ADMINISTRATION_RACES } from './administration';
import { AI_RACES } from './ai';
import { CONFIG_RACES } from './configs';
import type { Races } from './race';
import { REQUEST_RACES } from './requests';
import { SERVICE_RACES } from './services';

/** The races of a recovery come first, because a node holds configurations only while its store is new. */
export const RACES: Races = {
  ...ADMINISTRATION_RACES,
  ...CONFIG_RACES,
  ...REQUEST_RACES,
  ...SERVICE_RACES,
  ...AI_RACES,
};
