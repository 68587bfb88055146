/** The files of channel updates that other owners must sign. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { readExchangedFile, writePublicFile } from "../../../artifacts/exchanged-file.js";
import { FileError } from "../../../files/file-error.js";
import { InvalidFileError } from "../../../protocols/exchange.js";
import {
  proposalBytes,
  readProposal,
  type UpdateProposal,
} from "../../../protocols/fabric/blocks/changes/proposal.js";

/** The directory of proposals, relative to the project directory. */
export const proposalsDirectory = "proposals";

/** An update that was written as a proposal, because other owners must sign it. */
export class SignaturesMissingError extends Error {
  readonly file: string;
  /** The message without the channel. */
  readonly waiting: string;

  constructor(channel: string, what: string, file: string, missing: readonly string[]) {
    const waiting = `${what}: waits for ${missing.join(", ") || "other owners"} to sign ${file}`;
    super(`${channel}: ${waiting}`);
    this.waiting = waiting;
    this.file = file;
  }
}

/** Returns the file of a proposal. The same update always has the same file. */
export function proposalFile(directory: string, { channel, id }: UpdateProposal): string {
  return join(directory, `${channel}-${id}.pb`);
}

/** Returns a proposal with the signatures that its file has collected. @throws Error if the file has another content */
export function withStoredSignatures(proposal: UpdateProposal, file: string): UpdateProposal {
  if (!existsSync(file)) return proposal;
  try {
    const stored = readProposal(readExchangedFile(file));
    if (Buffer.from(stored.envelope.getConfigUpdate_asU8()).equals(proposal.envelope.getConfigUpdate_asU8()))
      return stored;
    throw new InvalidFileError("it is not the update that this stack proposed");
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new Error(`${file}: ${error.message}. Delete the file, and run the command again`);
  }
}

/** Writes a proposal's file atomically. */
export function writeProposal(file: string, proposal: UpdateProposal): void {
  writePublicFile(file, proposalBytes(proposal, new Date()));
}
