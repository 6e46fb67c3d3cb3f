import type { ReactNode } from "react";
import { useLocation } from "wouter";
import { NotFound } from "../controls/not-found.tsx";
import { NO_ADDRESS } from "./deferred-router.tsx";
import { sectionAt } from "./sections.ts";

export function Pages(): ReactNode {
  const [address] = useLocation();
  const { Routes = NotFound } = sectionAt(address) ?? {};
  return address !== NO_ADDRESS && <Routes />;
}
