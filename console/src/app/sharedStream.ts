import { readEvents } from '../api/events';
import { send } from '../api/http';

const RETRY_MIN_MILLIS = 500;
const RETRY_MAX_MILLIS = 8000;

/** The server sends something at least every 5 s; a silent connection is dead. */
const SILENCE_MAX_MILLIS = 12_000;

/** A tab that reads the stream says something after each silence and each pause at the latest. */
const READER_SILENCE_MAX_MILLIS = SILENCE_MAX_MILLIS + RETRY_MAX_MILLIS + 2000;

/** Tabs take over after a random part of this time, so that mostly one of them does. */
const TAKEOVER_SPREAD_MILLIS = 300;

/** A message of the stream: its beginning, a sign of life, an event, or its end. */
export type News = { kind: 'open' | 'alive' | 'lost' } | { kind: 'event'; event: string };

type Message = News | { kind: 'claim'; claim: number } | { kind: 'leave' };

/** Reads the server's events, and connects again whenever they end. */
async function readStream(signal: AbortSignal, tell: (news: News) => void): Promise<void> {
  let pause = RETRY_MIN_MILLIS;
  const isOver = () => signal.aborted;
  while (!isOver()) {
    const options = { signal, silenceMillis: SILENCE_MAX_MILLIS };
    await send('GET', '/v3/console/ops/events', options, (response, onPiece) => {
      pause = RETRY_MIN_MILLIS;
      tell({ kind: 'open' });
      return readEvents(
        response,
        (event) => tell({ kind: 'event', event }),
        () => {
          onPiece();
          tell({ kind: 'alive' });
        },
      );
    }).catch(() => undefined);
    if (isOver()) return;
    tell({ kind: 'lost' });
    await new Promise((resolve) => setTimeout(resolve, pause));
    pause = Math.min(pause * 2, RETRY_MAX_MILLIS);
  }
}

/**
 * Passes on the server's events, and returns the function that ends it. A browser has six
 * connections to a server for all its tabs together, so one tab reads the stream and tells the
 * others: the one that has claimed it last. Web Locks could choose it, but need HTTPS.
 */
export function joinStream(onNews: (news: News) => void): () => void {
  const channel = new BroadcastChannel(`pharos.events ${new URL('.', document.baseURI).pathname}`);
  const post = (message: Message) => channel.postMessage(message);
  let reading: { claim: number; abort: AbortController } | undefined;
  let newestClaim = 0;
  let takeover: ReturnType<typeof setTimeout> | undefined;

  const claim = () => {
    newestClaim = Math.max(Date.now(), newestClaim + 1) + Math.random();
    reading = { claim: newestClaim, abort: new AbortController() };
    post({ kind: 'claim', claim: newestClaim });
    void readStream(reading.abort.signal, (news) => {
      post(news);
      onNews(news);
    });
  };
  const stopReading = () => {
    reading?.abort.abort();
    reading = undefined;
  };
  const claimAfter = (millis: number) => {
    clearTimeout(takeover);
    if (!reading) takeover = setTimeout(claim, millis + Math.random() * TAKEOVER_SPREAD_MILLIS);
  };

  channel.onmessage = ({ data }: MessageEvent<Message>) => {
    if (data.kind === 'claim') {
      newestClaim = Math.max(newestClaim, data.claim);
      if (reading && reading.claim < data.claim) stopReading();
    } else if (data.kind !== 'leave' && !reading) {
      onNews(data);
    }
    claimAfter(data.kind === 'leave' ? 0 : READER_SILENCE_MAX_MILLIS);
  };
  const announceLeave = () => {
    if (reading) post({ kind: 'leave' });
  };
  addEventListener('pagehide', announceLeave);
  claim();

  return () => {
    removeEventListener('pagehide', announceLeave);
    announceLeave();
    stopReading();
    clearTimeout(takeover);
    channel.close();
  };
}
