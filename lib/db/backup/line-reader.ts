import { createReadStream } from 'node:fs'
import { createGunzip } from 'node:zlib'
import { BackupError, DamagedBackupError, NewerBackupError } from '#lib/db/errors'
import { type BackupFooter, type BackupHeader, endOfRows, type TableHeader } from './backup.ts'

const newLine = 0x0a

export class BackupLines {
  readonly #file: string
  readonly #lines: AsyncGenerator<Buffer>

  constructor(file: string) {
    this.#file = file
    this.#lines = linesOf(file)
  }

  async head(): Promise<BackupHeader> {
    const head = (await this.#json()) as Partial<BackupHeader>
    if (Number(head.quorum) > 1)
      throw new NewerBackupError(`${this.#file} was made by a newer version. Upgrade Quorum here and try again.`)
    if (head.quorum !== 1 || !Array.isArray(head.migrations)) throw this.#foreign()
    return head as BackupHeader
  }

  /** Reads the next table's header, or the backup's last line. All rows of the previous table must have been read. */
  async next(): Promise<TableHeader | BackupFooter> {
    return (await this.#json()) as TableHeader | BackupFooter
  }

  /** The rows of the current table, each with its line break. */
  async *rows(): AsyncGenerator<Buffer> {
    for (let row = await this.#line(); row.toString('latin1') !== endOfRows; row = await this.#line())
      yield Buffer.concat([row, Buffer.from('\n')])
  }

  /** Reads on to the end of the file, where gzip has its checksum. */
  async verifyChecksum(): Promise<void> {
    try {
      for await (const _line of this.#lines);
    } catch (error) {
      throw this.#explained(error)
    }
  }

  async close(): Promise<void> {
    await this.#lines.return(undefined)
  }

  async #line(): Promise<Buffer> {
    try {
      const { value, done } = await this.#lines.next()
      if (!done) return value
    } catch (error) {
      throw this.#explained(error)
    }
    throw this.#cutOff()
  }

  async #json(): Promise<unknown> {
    const text = (await this.#line()).toString('utf8')
    if (!text.startsWith('{')) throw this.#foreign()

    try {
      return JSON.parse(text)
    } catch {
      throw this.#foreign()
    }
  }

  #cutOff(): BackupError {
    return new DamagedBackupError(
      `${this.#file} is cut off: its end is missing. Nothing was changed. Take another backup.`,
    )
  }

  #foreign(): BackupError {
    return new DamagedBackupError(
      `${this.#file} is damaged, or is not a backup of this site. Backups end in .backup.gz: copy one to this machine again. For an export, use the command import.`,
    )
  }

  #explained(error: unknown): unknown {
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT')
      return new BackupError(`There is no file ${this.#file}. Copy the backup to this machine, and give its full path.`)
    if (code === 'EACCES')
      return new BackupError(
        `This account may not read ${this.#file}. Copy it to a folder that this account can open, and give it to this account with chown.`,
      )
    if (code === 'EISDIR')
      return new BackupError(`${this.#file} is a folder: name a backup in it. For an export, use the command import.`)
    if (code === 'Z_BUF_ERROR') return this.#cutOff()
    if (code?.startsWith('Z_')) return this.#foreign()
    return error
  }
}

/** The lines of a compressed file as bytes, without line breaks. Only a line feed ends a line. */
async function* linesOf(file: string): AsyncGenerator<Buffer> {
  const raw = createReadStream(file)
  const text = createGunzip()
  raw.on('error', (error) => text.destroy(error))
  raw.pipe(text)
  let rest: Buffer[] = []
  try {
    for await (const part of text as AsyncIterable<Buffer>) {
      let from = 0
      for (let end = part.indexOf(newLine); end >= 0; end = part.indexOf(newLine, from)) {
        yield Buffer.concat([...rest, part.subarray(from, end)])
        rest = []
        from = end + 1
      }
      if (from < part.length) rest.push(part.subarray(from))
    }
  } finally {
    raw.destroy()
  }
}
