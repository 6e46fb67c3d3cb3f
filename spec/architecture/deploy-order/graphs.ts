/** Dependency graphs, and naive answers about them. */
import fc from "fast-check";
import type { Service } from "../../../katas/architecture/deploy-order/stub.ts";

export function graphs(ids: string[], mayCycle: boolean): fc.Arbitrary<Service[]> {
  const row = fc.record({ edges: fc.array(fc.nat(6), { maxLength: 3 }), position: fc.nat(9) });
  return fc.array(row, { maxLength: ids.length }).map((rows) =>
    rows
      .map(({ edges, position }, i) => {
        const range = mayCycle ? rows.length : i;
        const dependsOn = range === 0 ? [] : edges.map((edge) => ids[edge % range]!);
        return { position, service: { id: ids[i]!, dependsOn } };
      })
      .sort((a, b) => a.position - b.position)
      .map(({ service }) => service),
  );
}

/** Each service depends on the next in the list. */
export function chain(length: number): Service[] {
  return Array.from({ length }, (_, i) => ({
    id: `s${i}`,
    dependsOn: i + 1 < length ? [`s${i + 1}`] : [],
  }));
}

/** `web` depends on `width` services, which all depend on `db`. */
export function diamond(width: number): Service[] {
  const middle = Array.from({ length: width }, (_, i) => ({ id: `s${i}`, dependsOn: ["db"] }));
  const web = { id: "web", dependsOn: middle.map(({ id }) => id) };
  return [web, ...middle, { id: "db", dependsOn: [] }];
}

/** Leaves out the services that are stuck. */
export function naiveWaves(services: Service[], done: string[] = []): string[][] {
  const wave = services
    .filter(
      ({ id, dependsOn }) => !done.includes(id) && dependsOn.every((other) => done.includes(other)),
    )
    .map(({ id }) => id);
  return wave.length === 0 ? [] : [wave.sort(), ...naiveWaves(services, [...done, ...wave])];
}

export function naiveAffected(services: Service[], changed: string[]): string[] {
  const more = services.find(
    ({ id, dependsOn }) =>
      !changed.includes(id) && dependsOn.some((other) => changed.includes(other)),
  );
  return more ? naiveAffected(services, [...changed, more.id]) : [...new Set(changed)].sort();
}
