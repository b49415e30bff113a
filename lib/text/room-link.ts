import { codeAlphabet } from '#lib/ids'

// The room's link is a board's address with its secret code in the fragment, which browsers don't send to servers.

const code = `[${codeAlphabet}]{5}-?[${codeAlphabet}]{5}`
const fragment = new RegExp(`^#(${code})$`, 'i')

// A chat may add a query, and a mail scanner encodes the link inside its own.
const slash = '(?:/|%2F)'
const board = String.raw`${slash}b${slash}[${codeAlphabet}]{6}|${slash}events${slash}[\w-]{1,200}${slash}board`
const pastedLink = new RegExp(String.raw`((?:${board})/?(?:(?:\?|%3F)[^\s#]{0,200}?)?)(?:#|%23)${code}(?![\w-])`, 'gi')

export function linkWithCode(address: string, code: string | undefined): string {
  return code ? `${address}#${code}` : address
}

/** The code in a URL's `hash`, if that is one. */
export function codeOfFragment(hash: string): string | undefined {
  return fragment.exec(hash)?.[1]
}

/** Turns each room's link in a text into the public link, since topics are public, and notes may be published. */
export function withoutRoomCodes(text: string): string {
  return text.replace(pastedLink, '$1')
}
