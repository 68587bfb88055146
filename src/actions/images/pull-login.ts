import { imageName, registryHost } from "../../topology/plan/images/reference.js";

/** A registry's credentials. The CLI has no password if it is a Pulumi secret. */
export interface PullLogin {
  readonly address: string;
  readonly username: string;
  readonly password?: string | undefined;
}

/** Returns the `host[:port]` of an image's registry. */
export function hostOf(image: string): string {
  return registryHost(imageName(image)?.registry ?? "docker.io");
}

/** Returns the login if it belongs to the image's registry. */
export function loginFor(image: string, login: PullLogin | undefined): PullLogin | undefined {
  return login && registryHost(login.address) === hostOf(image) ? login : undefined;
}

/** Returns the header with which the Docker API takes a login, or none for an anonymous request. */
export function authHeader(login: PullLogin | undefined): Record<string, string> {
  if (login?.password === undefined) return {};
  const { username, password } = login;
  // Docker needs the padding, which Node's base64url omits.
  const encoded = Buffer.from(JSON.stringify({ username, password })).toString("base64");
  return { "X-Registry-Auth": encoded.replaceAll("+", "-").replaceAll("/", "_") };
}
