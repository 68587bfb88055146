import type { OperatedOrganization } from "./specs.js";

/** Returns an organisation's first user that is neither Admin nor revoked, or else Admin. */
export function readerOf({ identities, revoked = [] }: OperatedOrganization): string {
  const users = Object.keys(identities).filter((one) => one !== "Admin" && !revoked.includes(one));
  return users.sort()[0] ?? "Admin";
}
