import { KataError } from "../../../graders/model/index.ts";
import { isLoopback, type Server } from "../client/connection.ts";

/** The same server, with its address in normal form and its key trimmed. @throws KataError `model-setting-wrong` */
export function checkServer<Wanted extends Server>(wanted: Wanted): Wanted {
  const key = wanted.key?.trim() || undefined;
  if (key !== undefined && !/^[!-~]+$/.test(key))
    throw wrong("key", "It has a space or an unusual character. Copy it again.");
  return { ...wanted, address: checkAddress(wanted.address.trim()), key };
}

function checkAddress(address: string): string {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (
    url === undefined ||
    !(url.protocol === "https:" || (url.protocol === "http:" && isLoopback(url)))
  )
    throw wrong("address", "It must begin with https://, or with http://localhost.");
  if (url.username || url.password || url.search || url.hash)
    throw wrong("address", "Leave out any user name, password, ? or #. A key has its own field.");
  return (url.origin + url.pathname).replace(/\/+$/, "");
}

function wrong(setting: string, next: string): KataError {
  return new KataError("model-setting-wrong", { setting, next });
}
