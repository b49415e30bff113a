import type { ReactNode } from 'react'
import { splitAtLinks } from '#lib/markdown/segments'
import { isWebUrl } from '#lib/markdown/urls'

/** Renders user text with its URLs and `[[links]]` as links. With `whole`, a text that is one URL is linked in full. */
export function TextWithLinks({ text, whole = false }: { text: string; whole?: boolean }): ReactNode {
  const pieces = whole && isWebUrl(text) ? [{ text, href: text }] : splitAtLinks(text)
  return pieces.map((piece, at) =>
    piece.href ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: pieces have no identity but their position
      <a key={at} href={piece.href} target="_blank" rel="noopener nofollow ugc" className="wrap-anywhere">
        {piece.text}
      </a>
    ) : (
      piece.text
    ),
  )
}
