import { resolve } from "node:path";
import type { Finding } from "../../config/findings.js";
import { FileError } from "../../files/file-error.js";
import { requirePinned } from "../../protocols/exchange.js";
import { parseInvitation, parseRequest, pending } from "../../topology/fisco/plan/partners/files.js";
import { fileFinding } from "../../topology/fisco/plan/partners/plan.js";
import { readExchangedText } from "../exchanged-file.js";
import type { PackageReader } from "../reader.js";

/** Reads the requests of a chain's partners, or the stack's invitation. */
export const fiscoExchangedFiles: PackageReader = {
  async read({ fisco }, directory) {
    if (!fisco) return undefined;
    const findings: Finding[] = [];
    const read = <File>(partner: string | undefined, path: string, parse: (text: string) => File) => {
      try {
        return parse(readExchangedText(resolve(directory, path)));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        findings.push(fileFinding(partner, error.message, { found: path }));
        return undefined;
      }
    };
    const requests = Object.entries(fisco.partners ?? {}).flatMap(([name, { request, fingerprint }]) => {
      const file = read(name, request, (text) => requirePinned(parseRequest(text), fingerprint));
      return file ? [[name, file] as const] : [];
    });
    const { invitation: path = pending } = fisco;
    const invitation =
      path === pending
        ? undefined
        : read(undefined, path, (text) => requirePinned(parseInvitation(text), fisco.fingerprint));
    return { packages: { fiscoExchange: { requests: Object.fromEntries(requests), invitation } }, findings };
  },
};
