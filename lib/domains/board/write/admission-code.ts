import type { Id } from '#domains/board/model/state'
import { isEqualInConstantTime, signWithSiteKey } from '#lib/auth/site-key'
import { codeAlphabet } from '#lib/ids'

// A board has two codes. The join code in its short address is public and leads to the board. The admission code is
// secret. It opens private notes, and lets people join if the board requires it.

/** Normalizes a code as typed: case, spaces and dashes do not matter. */
export function normalizeBoardCode(typed: string): string {
  return typed.toUpperCase().replaceAll(/[\s-]/g, '')
}

/** Derives a board's secret code, which is never stored: 10 characters from an alphabet of 30, or 49 bits. */
export function admissionCode(boardId: Id, codeNumber: number): string {
  const mac = signWithSiteKey('board-admission', boardId, String(codeNumber))
  let rest = mac.readBigUInt64BE()
  let code = ''
  for (let place = 0; place < 10; place++) {
    code += codeAlphabet[Number(rest % BigInt(codeAlphabet.length))]
    rest /= BigInt(codeAlphabet.length)
  }
  return code
}

export function isAdmissionCode(boardId: Id, codeNumber: number, typed: string): boolean {
  return isEqualInConstantTime(Buffer.from(admissionCode(boardId, codeNumber)), Buffer.from(normalizeBoardCode(typed)))
}
