import { Handle, type Node, type NodeProps, Position } from "@xyflow/react";
import { type ReactNode, memo } from "react";
import { BoxFace } from "./box-face.tsx";
import type { BoxLook } from "./box-look.ts";

export type BoxNodeType = Node<BoxLook, "box">;

export const BoxNode: (props: NodeProps<BoxNodeType>) => ReactNode = memo(function BoxNode({
  data,
}) {
  return (
    <>
      <button
        type="button"
        // Without it, a click in Safari gives a button no focus, and Delete would find no box.
        tabIndex={0}
        className={data.classes.join(" ")}
        data-box={data.name}
        title={data.name}
        aria-pressed={data.isSelected}
      >
        <BoxFace look={data} />
      </button>
      <Handle type="target" position={Position.Top} isConnectableStart={false} />
      <Handle type="source" position={Position.Bottom} isConnectableEnd={false} />
    </>
  );
});
