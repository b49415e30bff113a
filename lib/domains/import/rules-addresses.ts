/** Whether a text has something that looks like an email address. A link such as `example.org/@ana` has none. */
export const mayBeAddress = (text: string): boolean => /[^\s/]@\S/.test(text)

/** Whether a cell is just one address, alone or after a name. Enough to find the column, not to validate. */
export function isOneAddress(cell: string): boolean {
  const address = cell.endsWith('>') ? cell.slice(cell.indexOf('<') + 1, -1) : cell
  return mayBeAddress(address) && !/[\s,;|]/.test(address) && address.search(/[@/]/) === address.lastIndexOf('@')
}
