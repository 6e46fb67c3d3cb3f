const OPERATION_PARAMS = /"(?:label|operationId)":"(?:[^"\\]|\\.)*",?/g;

/**
 * The key of a question about an operation, without the parameters that name the operation. The ID of the
 * check already names it, its label may be reworded, and logs of version 0.5.0 have only the label.
 * Any other key is returned as it is.
 */
export function lastingKey(key: string): string {
  return /^api\.\w+\?/.test(key) ? key.replace(OPERATION_PARAMS, "") : key;
}
