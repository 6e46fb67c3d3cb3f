import { isInside, type SceneElement } from "./excalidraw-elements.ts";

/** What a reader sees as one thing: a shape, a group that is an icon, or a text on its own. */
export interface Figure {
  readonly members: readonly SceneElement[];
  /** The rectangle around its shapes. */
  readonly bounds: SceneElement;
  readonly text: string;
  readonly isOnlyText: boolean;
}

/** How far a caption may be above or below its shape, in Excalidraw's pixels. */
const CAPTION_GAP = 30;

/** The figures of a scene, each with the text that is bound to it, grouped with it, written on it, or its only caption. */
export function figuresOf(elements: readonly SceneElement[]): Figure[] {
  const parts = elements.filter(({ type }) => type !== "arrow");
  const icons = iconGroups(elements);
  const byId = new Map(elements.map((element) => [element.id, element]));
  const membersByOwner = new Map<string, SceneElement[]>();
  for (const part of parts) {
    const holder = byId.get(part.containerId) ?? part;
    if (holder.type === "arrow") continue;
    const owner = holder.groupIds.findLast((group) => icons.has(group)) ?? holder.id;
    membersByOwner.set(owner, [...(membersByOwner.get(owner) ?? []), part]);
  }
  const figures = [...membersByOwner.values()].map(figureOf);
  return withTexts(withTexts(figures, isWrittenOn), isCaptionOf);
}

/** Whether the figure is a frame, or a border around boxes. */
export function isBorder(figure: Figure, all: readonly Figure[]): boolean {
  const isNamedShape = ({ text, isOnlyText }: Figure): boolean => text !== "" && !isOnlyText;
  return (
    figure.members.some(({ type }) => type.endsWith("frame")) ||
    all.some((other) => isNamedShape(other) && isInside(other.bounds, figure.bounds))
  );
}

/** The groups that show one thing: they have at most one text, and no arrow that points from one member to another. */
function iconGroups(elements: readonly SceneElement[]): Set<string> {
  const groups = new Set(elements.flatMap(({ groupIds }) => groupIds));
  const pointing = elements.filter((it) => it.type === "arrow" && it.hasEndHead);
  const isIcon = (group: string): boolean => {
    const members = elements.filter(({ groupIds }) => groupIds.includes(group));
    const ids = new Set(members.map(({ id }) => id));
    return (
      members.filter(({ type }) => type === "text").length <= 1 &&
      !pointing.some(({ start, end }) => ids.has(start) && ids.has(end))
    );
  };
  return new Set([...groups].filter(isIcon));
}

function figureOf(members: readonly SceneElement[]): Figure {
  const shapes = members.filter(({ type }) => type !== "text");
  const outline = shapes.length > 0 ? shapes : members;
  const span = (axis: "x" | "y", size: "width" | "height"): [middle: number, length: number] => {
    const low = Math.min(...outline.map((it) => it.center[axis] - it[size] / 2));
    const high = Math.max(...outline.map((it) => it.center[axis] + it[size] / 2));
    return [(low + high) / 2, high - low];
  };
  const [[x, width], [y, height]] = [span("x", "width"), span("y", "height")];
  return {
    members,
    bounds: { ...(members[0] as SceneElement), center: { x, y }, width, height },
    text: members
      .map(({ text }) => text)
      .filter(Boolean)
      .join("\n"),
    isOnlyText: shapes.length === 0,
  };
}

/** Gives loose texts to the nameless shapes that they belong to. Where several would fit, the smallest shape gets it. */
function withTexts(
  figures: readonly Figure[],
  belongsTo: (text: SceneElement, shape: SceneElement) => boolean,
): Figure[] {
  const areaOf = ({ bounds }: Figure): number => bounds.width * bounds.height;
  const shapes = figures
    .filter(({ isOnlyText, bounds }) => !isOnlyText && bounds.width > 0 && bounds.height > 0)
    .toSorted((a, b) => areaOf(a) - areaOf(b));
  const textsByShape = new Map<Figure, Figure[]>();
  for (const text of figures.filter(({ isOnlyText }) => isOnlyText)) {
    const shape = shapes.find(({ bounds }) => belongsTo(text.bounds, bounds));
    if (shape?.text === "") textsByShape.set(shape, [...(textsByShape.get(shape) ?? []), text]);
  }
  // Several texts on a shape may be a title with details, or boxes within a border.
  const pairs = new Map([...textsByShape].filter(([, texts]) => texts.length === 1));
  const used = new Set([...pairs.values()].flat());
  return figures
    .filter((figure) => !used.has(figure))
    .map((figure) => {
      const [text] = pairs.get(figure) ?? [];
      return text ? figureOf([...figure.members, ...text.members]) : figure;
    });
}

function isWrittenOn(text: SceneElement, shape: SceneElement): boolean {
  return isInside({ ...text, width: text.width / 2, height: 0 }, shape);
}

function isCaptionOf(text: SceneElement, shape: SceneElement): boolean {
  const gap = Math.abs(text.center.y - shape.center.y) - (text.height + shape.height) / 2;
  const isCentered = Math.abs(text.center.x - shape.center.x) < shape.width / 4;
  return isCentered && gap > -text.height / 2 && gap < CAPTION_GAP;
}
