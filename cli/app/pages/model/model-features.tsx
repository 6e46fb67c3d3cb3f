import type { ReactElement } from "react";
import { Link } from "wouter";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";

const FEATURES = [
  { name: "Say it", where: "Edit any design in your words.", address: ADDRESS.designs },
  { name: "Interviewer", where: "Talk through a mock interview.", address: ADDRESS.anyRound() },
  { name: "Second opinion", where: "After a pass, and in Defend.", address: ADDRESS.designs },
];

/** What a model adds, and where. */
export function ModelFeatures(): ReactElement {
  return (
    <ul className="cards" aria-label="What a model adds">
      {FEATURES.map(({ name, where, address }) => (
        <li key={name}>
          <Card as={Link} href={address} isInset padding="compact">
            <strong>{name}</strong> <small className="soft">{where}</small>
          </Card>
        </li>
      ))}
    </ul>
  );
}
