import type { ReactElement } from "react";
import { Link } from "wouter";
import { Card } from "../../../ui/parts/card.tsx";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { useData } from "../../data/use-workspace.ts";

export function ChapterList(): ReactElement {
  const chapters = useData(["card-chapters"], ({ cards }) => cards.chapters());
  return (
    <>
      <h2>Practice one chapter</h2>
      <ul className="cards">
        {chapters.map(({ name, title, total, seen, due }) => (
          <li key={name}>
            <Card as={Link} href={ADDRESS.chapterCards(name)}>
              <strong>{title}</strong>
              <div className="soft">
                {seen === 0 ? `${total} cards` : `${seen} of ${total} seen`}{" "}
                {due > 0 && (
                  <span className="pill" data-tone="strong">
                    {due} due
                  </span>
                )}
              </div>
            </Card>
          </li>
        ))}
      </ul>
    </>
  );
}
