/**
 * Finds the first line that ends with CR alone. Our parsers would join it with the next line, so that a comment would
 * hide the rest of the file.
 */
export function loneCarriageReturn(
  text: string,
): { readonly line: number; readonly message: string; readonly remedy: string } | undefined {
  const offset = text.search(/\r[^\r\n]/);
  if (offset < 0) return undefined;
  return {
    line: text.slice(0, offset).split("\n").length,
    message: "the line ends with a carriage return (CR) alone",
    remedy: "save the file with LF or CRLF line endings",
  };
}
