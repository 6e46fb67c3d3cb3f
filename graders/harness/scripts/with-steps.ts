/**
 * A wrapper for `open` to return: the subject, with some methods added or replaced. Use it for a step
 * that is more than one call, or that takes a handle from an earlier step.
 */
export function withSteps<Subject extends object, Steps extends object>(
  subject: Subject,
  steps: Steps,
): Omit<Subject, keyof Steps> & Steps {
  return new Proxy(steps, {
    has: (_, name) => name in steps || name in subject,
    get(_, name) {
      if (Object.hasOwn(steps, name)) return Reflect.get(steps, name);
      const member: unknown = Reflect.get(subject, name);
      // Private fields cannot be read through a proxy.
      return typeof member === "function"
        ? (...args: unknown[]): unknown => Reflect.apply(member, subject, args)
        : member;
    },
  }) as Omit<Subject, keyof Steps> & Steps;
}
