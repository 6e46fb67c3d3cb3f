import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useSystem } from "./use-system.ts";

interface Props {
  readonly slug: string;
  readonly hasTried: boolean;
  readonly children: ReactNode;
}

/** Holds back other people's designs of a system that the user has not tried, until the user asks for them. */
export function SpoilerGate({ slug, hasTried, children }: Props): ReactNode {
  const { title } = useSystem(slug).system;
  const [isInsisting, setInsisting] = useState(false);
  if (hasTried || isInsisting) return children;
  return (
    <div className="page designs-page">
      <title>{`${title}: try it first? · kata`}</title>
      <h1>You have not tried {title} yet</h1>
      <p className="lead">
        This page shows how somebody else has designed it. Once you have seen a design, you can no
        longer find out what you would have drawn yourself. Try the system first, and then come back
        to compare.
      </p>
      <div className="row">
        <Link className="button primary" href={ADDRESS.design(slug)}>
          Design it myself first
        </Link>
        <Link className="button" href={ADDRESS.newRound(slug)}>
          Try it as a mock interview
        </Link>
        <button type="button" onClick={() => setInsisting(true)}>
          Show it anyway
        </button>
      </div>
    </div>
  );
}
