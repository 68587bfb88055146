import { hostname, userInfo } from "node:os";

/** Returns the current user (under sudo, the invoking user) and host name. */
export function caller(): { readonly user: string; readonly host: string } {
  return { user: process.env.SUDO_USER ?? loginName(), host: hostname() };
}

function loginName(): string {
  try {
    return userInfo().username;
  } catch {
    // Containers and CI jobs often run under a uid without a passwd entry.
    return process.env.USER || `uid-${process.getuid?.()}`;
  }
}
