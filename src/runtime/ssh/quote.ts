/** Quotes one word for a POSIX shell. */
export function quote(word: string): string {
  return /^[A-Za-z0-9_/.:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}

/** Joins quoted words into a command line. */
export function commandLine(words: readonly string[]): string {
  return words.map(quote).join(" ");
}
