'use client'

import { Video } from 'lucide'
import type { ReactNode } from 'react'
import { useBoardLive } from '#components/board/live/board-provider.tsx'
import { rememberCallLink, someoneElseSuffix } from '#components/events/remembered-call-link.ts'
import { Icon } from '#components/ui/icon.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/**
 * Opens the call in a new tab. For a guest's personal link, it posts the join form directly, because the link's own
 * page would open a second board.
 */
export function JoinCallButton({ url, className }: { url: string; className: string }): ReactNode {
  const label = (
    <>
      <Icon of={Video} size={18} />
      <span className="button-word">{t('Join online')}</span>
    </>
  )
  const { boardId, store, join } = useBoardLive()

  /** Like Join on the link's own page, this press also puts the link's guest on the board. */
  function joinBoardToo(): void {
    const { me, viewer, underway } = store.get()
    if (!underway) return

    rememberCallLink(boardId, url)
    if (!me && viewer.seat) void join(viewer.seat.name)
  }

  const personalLinks = paths.join('')
  const token = url.slice(personalLinks.length).replace(someoneElseSuffix, '')
  return url.startsWith(personalLinks) ? (
    <form
      className="contents"
      method="post"
      action={paths.api.join(token)}
      target="_blank"
      rel="noopener"
      onSubmit={joinBoardToo}
    >
      {url.endsWith(someoneElseSuffix) ? <input type="hidden" name="someoneElse" value="true" /> : null}
      <button type="submit" className={className}>
        {label}
      </button>
    </form>
  ) : (
    <a href={url} target="_blank" rel="noreferrer" className={className}>
      {label}
    </a>
  )
}
