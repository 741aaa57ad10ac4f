const { rawJSON } = JSON as { rawJSON?: (text: string) => unknown };

/**
 * Parses JSON so that `JSON.stringify` writes each number back unchanged. Schemas often contain
 * 64-bit limits, which JavaScript would round. A browser without `JSON.rawJSON` still rounds them.
 */
export const parseExact = (json: string): unknown =>
  JSON.parse(json, (_, value: unknown, context?: { source: string }) =>
    typeof value === 'number' && rawJSON && context && context.source !== String(value)
      ? rawJSON(context.source)
      : value,
  );
