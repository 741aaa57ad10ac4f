/** Joins a host and a port, with an IPv6 address in brackets. */
export const addressOf = ({ ip, port }: { ip: string; port: number | string }): string =>
  `${ip.includes(':') && !ip.startsWith('[') ? `[${ip}]` : ip}:${port}`;
