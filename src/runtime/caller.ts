import { hostname, userInfo } from "node:os";

/** Returns the current user (under sudo, the invoking user) and host name. */
export function caller(): { readonly user: string; readonly host: string } {
  return { user: process.env.SUDO_USER ?? userInfo().username, host: hostname() };
}
