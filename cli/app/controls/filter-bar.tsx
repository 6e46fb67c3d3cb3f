import type { ReactElement } from "react";
import type { Filter, Groups } from "./list-filter.ts";

interface Props<Item> {
  readonly label: string;
  readonly placeholder: string;
  readonly items: readonly Item[];
  readonly groups: Groups<Item>;
  readonly filter: Filter;
  readonly onChange: (filter: Filter) => void;
}

export function FilterBar<Item>({
  label,
  placeholder,
  items,
  groups,
  filter,
  onChange,
}: Props<Item>): ReactElement {
  return (
    <search className="filter-bar">
      <input
        type="search"
        aria-label={label}
        placeholder={placeholder}
        value={filter.text}
        onChange={({ target }) => onChange({ ...filter, text: target.value })}
      />
      {Object.entries(groups).map(([group, includes]) => (
        <button
          key={group}
          type="button"
          aria-pressed={group === filter.group}
          onClick={() => onChange({ ...filter, group })}
        >
          {group} <span className="soft">{items.filter(includes).length}</span>
        </button>
      ))}
    </search>
  );
}
