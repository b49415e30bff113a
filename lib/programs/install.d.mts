type Program = 'nodejs' | 'postgresql' | 'geckodriver'

export class ProgramError extends Error {}
/** The path of an installed program; null if it has not been installed yet. */
export function findProgram(name: Program): string | null
/** Returns the path of a program, which is installed the first time. */
export function ensureProgram(name: Program): Promise<string>
/** The oldest Node that the site uses without installing its own. */
export const wantedNode: string
/** The major version of the PostgreSQL that is installed with the site. */
export const postgresMajor: number
