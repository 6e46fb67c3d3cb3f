import type { Entity } from "../task/system.ts";
import type { NumberedLine } from "../text/numbered-line.ts";
import type { Remark } from "../text/remark.ts";
import type { WrittenColumn, WrittenEntity } from "./written-entity.ts";

/** By the name of an entity's column, the written column that plays its role. */
export type Roles = ReadonlyMap<string, WrittenColumn>;

/** A written table that holds an entity. */
export interface Placement {
  readonly entity: Entity;
  readonly table: WrittenEntity;
  /** Whether the table mainly holds another entity. */
  readonly isEmbedded: boolean;
  /** The list or document that holds the entity inside its owner's row. */
  readonly field: WrittenColumn | undefined;
  readonly roles: Roles;
}

/** A sheet's data model, with the entities of the task that each table holds. */
export interface BoundModel {
  readonly entities: readonly Entity[];
  readonly lines: readonly NumberedLine[];
  readonly tables: readonly WrittenEntity[];
  readonly holdings: readonly Holding[];
  readonly reads: readonly StatedRead[];
  /** By entity ID: the main table, and then the tables that hold the same data under other keys. */
  readonly placements: ReadonlyMap<string, readonly Placement[]>;
  readonly remarks: readonly Remark[];
}

/** `room_events holds the messages`, or `room_events.room holds the chat (chatID)`. */
export interface Holding {
  readonly kind: "holding";
  readonly line: number;
  /** Undefined in "No table holds the messages". */
  readonly table: string | undefined;
  readonly column: string | undefined;
  /** The name of an entity, or of one of its columns. */
  readonly holds: string;
  /** Whether `holds` is certainly a column, since the line has it in parentheses. */
  readonly isOfColumn: boolean;
  readonly isDenied: boolean;
  /** Whether a denial adds that the design has this somewhere else, which kata then believes. */
  readonly isElsewhere: boolean;
  /** Whether the table holds a second copy, under another key. */
  readonly isCopy: boolean;
}

/** `The feed request reads tweets through an index on (author_id)`. */
export interface StatedRead {
  readonly kind: "read";
  readonly line: number;
  readonly table: string;
  readonly request: string;
  /** `knownKey` is a key whose other columns the request is said to know. `other` is a way that the tables do not show. */
  readonly way: "key" | "knownKey" | "scan" | "oneRow" | "unwritten" | "other";
  readonly columns: readonly string[];
  /** Whether the line adds an index or a second table. */
  readonly isNewKey: boolean;
}
