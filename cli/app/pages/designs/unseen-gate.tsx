import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { unseenText } from "../../../ui/drill-words.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { cameInsisting } from "../../controls/insisting.ts";
import { useData } from "../../data/use-workspace.ts";
import { useSystem } from "./use-system.ts";

const KEY = ["unseen systems"];

interface Props {
  readonly slug: string;
  readonly children: ReactNode;
}

/** Holds back our answer to a system that the plan keeps for a mock interview, until the user asks again. */
export function UnseenGate({ slug, children }: Props): ReactNode {
  const queries = useQueryClient();
  const { [slug]: day, ...others } = useData(KEY, ({ plan }) => plan.unseenSystems());
  const [isInsisting, setInsisting] = useState(cameInsisting);
  if (day === undefined || isInsisting) return children;
  const insist = (): void => {
    setInsisting(true);
    // So that the next page of this answer does not ask again.
    queries.setQueryData(KEY, others);
  };
  return <Warning slug={slug} day={day} insist={insist} />;
}

function Warning(props: { slug: string; day: number; insist: () => void }): ReactNode {
  const { slug, day, insist } = props;
  const { title } = useSystem(slug).system;
  return (
    <div className="page designs-page">
      <title>{`${title}: keep it unseen? · kata`}</title>
      <h1>Keep {title} unseen?</h1>
      <p className="lead">{unseenText(title, day)}</p>
      <div className="row">
        <Link className="button primary" href={ADDRESS.designs}>
          Choose another system
        </Link>
        <Link className="button" href={ADDRESS.newRound(slug)}>
          Take the mock interview now
        </Link>
        <button type="button" onClick={insist}>
          Show our answer anyway
        </button>
      </div>
    </div>
  );
}
