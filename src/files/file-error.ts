/** A file that cannot be used. The message gives the place and the cause. It never quotes the file, which may hold a secret. */
export class FileError extends Error {
  /** What to do, in lower case and without a full stop. */
  readonly remedy: string;
  readonly reason: "missing" | "too-large" | "encoding" | "invalid";

  constructor(message: string, remedy: string, reason: FileError["reason"] = "invalid") {
    super(message);
    this.remedy = remedy;
    this.reason = reason;
  }

  /** The remedy as a sentence. */
  get advice(): string {
    return this.remedy.replace(/^./, (letter) => letter.toUpperCase());
  }
}

/** Runs `read`, and returns its {@link FileError} instead of throwing it. */
export function tryFile<T>(read: () => T): T | FileError {
  try {
    return read();
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}
