import type { ReactElement } from "react";
import { Link } from "wouter";
import { ADDRESS } from "../../workspace/api/addresses.ts";

export function NotFound(): ReactElement {
  return (
    <div className="page">
      <h1>There is no such page</h1>
      <p>
        <Link href={ADDRESS.today}>Go to Today</Link>
      </p>
    </div>
  );
}
