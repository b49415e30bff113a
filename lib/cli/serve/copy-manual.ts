import { cpSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { hashOfFiles } from './file-hash.ts'

/** Gives an unpacked site its package's manual, for Help. Two packages with the same build can differ in it. */
export function copyManual(from: string, to: string): void {
  if (hashOfFiles(from, ['docs']) === hashOfFiles(to, ['docs'])) return

  rmSync(join(to, 'docs'), { recursive: true, force: true })
  cpSync(join(from, 'docs'), join(to, 'docs'), { recursive: true })
}
