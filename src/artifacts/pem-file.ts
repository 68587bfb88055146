import { FileError, tryFile } from "../files/file-error.js";
import { readText } from "../files/read.js";

/** Reads a PEM file. The error for a binary one also explains how to convert DER. */
export function readPemFile(path: string, type: "x509" | "crl" | "req"): string | FileError {
  const text = tryFile(() => readText(path));
  if (!(text instanceof FileError) || text.reason !== "encoding") return text;
  return new FileError(
    text.message,
    `${text.remedy}. Convert a DER file with openssl ${type} -inform DER -in OLD -out NEW`,
  );
}
