import { isUtf8 } from "node:buffer";
import { FileError } from "./file-error.js";

/**
 * Decodes UTF-8, and drops a byte order mark.
 * @throws FileError with the first line that has other bytes, or a NUL, which is how UTF-16 appears
 */
export function decodeText(bytes: Buffer): string {
  if (isText(bytes)) return new TextDecoder().decode(bytes);
  let line = 1;
  for (let start = 0; ; line++) {
    const end = bytes.indexOf("\n", start);
    if (end < 0 || !isText(bytes.subarray(start, end))) throw notUtf8(line);
    start = end + 1;
  }
}

const isText = (bytes: Buffer) => isUtf8(bytes) && !bytes.includes(0);

/** Like {@link decodeText}, for a vendor's file whose comments may have any encoding. U+FFFD replaces their bytes. */
export function decodeVendorText(bytes: Buffer): string {
  if (bytes.includes(0)) throw notUtf8(1);
  return new TextDecoder().decode(bytes);
}

function notUtf8(line: number): FileError {
  return new FileError(
    `line ${line} is not UTF-8 text`,
    "save the file as UTF-8. Windows PowerShell writes UTF-16 unless you use Out-File -Encoding utf8",
    "encoding",
  );
}
