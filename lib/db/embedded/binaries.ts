import { spawnSync } from 'node:child_process'
import { existsSync, globSync, realpathSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { ensureProgram, ProgramError, postgresMajor } from '../../programs/install.mjs'
import { EmbeddedError } from './error.ts'

export type Binaries = { initdb: string; postgres: string; pgCtl: string }

const OLDEST_MAJOR = 13

/** Where Debian, Red Hat, Alpine, Homebrew, Postgres.app and the Windows installer put PostgreSQL, outside PATH. */
const USUAL_FOLDERS = [
  '/usr/lib/postgresql/*/bin',
  '/usr/pgsql-*/bin',
  '/usr/libexec/postgresql*',
  '{/opt/homebrew,/usr/local,/home/linuxbrew/.linuxbrew}/opt/postgresql*/bin',
  '/Applications/Postgres.app/Contents/Versions/*/bin',
  'C:/Program Files/PostgreSQL/*/bin',
]

/**
 * Finds PostgreSQL's programs: preferably those that we download on first use, else the newest on this machine. `major`
 * is the version of an existing database, whose files no other major version can open.
 */
export async function findBinaries(major?: number, folders = USUAL_FOLDERS): Promise<Binaries> {
  let failure = ''
  if (major === undefined || major === postgresMajor) {
    try {
      return postgresBinariesInFolder(dirname(await ensureProgram('postgresql')))
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error
      failure = `${error.message}\n\n`
    }
  }
  const found = listInstalledPostgres(folders).find((one) => (major ? one.major === major : one.major >= OLDEST_MAJOR))
  if (found) return found.binaries
  throw new EmbeddedError(failure + installAdviceFor(major))
}

function installAdviceFor(major: number | undefined): string {
  const byPackage = major
    ? `apt install postgresql-${major}, brew install postgresql@${major}`
    : `apt install postgresql, brew install postgresql@${postgresMajor}, apk add postgresql postgresql-contrib`
  const how = process.platform === 'win32' ? 'https://www.postgresql.org/download/windows/' : byPackage

  return major
    ? `This site's database was created by PostgreSQL ${major}, and no other version can open it. Install it ` +
        `(${how}), or add its bin folder to PATH.`
    : `To start without this download, install PostgreSQL ${OLDEST_MAJOR} or newer (${how}), or set DATABASE_URL.`
}

export function postgresBinariesInFolder(folder: string): Binaries {
  const path = (name: string) => join(folder, process.platform === 'win32' ? `${name}.exe` : name)
  return { initdb: path('initdb'), postgres: path('postgres'), pgCtl: path('pg_ctl') }
}

/** The server's version, such as "18.4". Empty if the program can't run on this machine. */
export function postgresVersionOf({ postgres }: Binaries): string {
  return /\d+(?:\.\d+)?/.exec(spawnSync(postgres, ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[0] ?? ''
}

/** The PostgreSQL versions that are installed on this machine, newest first. */
function listInstalledPostgres(folders: string[]): { binaries: Binaries; major: number }[] {
  return [...(process.env.PATH ?? '').split(delimiter), ...globSync(folders)]
    .map(postgresBinariesInFolder)
    .filter(({ postgres }) => existsSync(postgres))
    .map(({ postgres }) => postgresBinariesInFolder(dirname(realpathSync(postgres))))
    .filter(({ initdb }) => existsSync(initdb))
    .map((binaries) => ({ binaries, major: Math.trunc(Number(postgresVersionOf(binaries))) }))
    .sort((left, right) => right.major - left.major)
}
