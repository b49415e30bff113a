import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { loadNextForBoard } from '#app/_shared/load-next-for-board'
import { missingWallPage } from '#app/(board)/events/[slug]/board/missing-board.tsx'
import { WallScreen } from '#components/board/wall/projector-screen.tsx'
import { getBoard } from '#domains/board/queries'
import { getEvent } from '#domains/events/pages/queries'
import { currentSite } from '#domains/site/cached-settings'
import { env } from '#lib/env'
import { withCurrentQueryString } from '#lib/http/keep-query-string'
import { shareableSiteUrl } from '#lib/http/shareable-url'
import { paths } from '#lib/paths'
import { offsetsAround } from '#lib/time/zone-rules'
import { t } from '#lib/translation/t'
import '../../../../../../components/board/wall/screen.css'

export const generateMetadata = (): Metadata => ({ title: t('Big screen'), robots: { index: false } })

type Props = PageProps<'/events/[slug]/board/screen'>

/** The wall: the board for a projector. Always the public view, even for a moderator. `?table=2` shows one table, and `?room=1` the room's link. */
export default async function WallScreenPage({ params, searchParams }: Props): Promise<ReactNode> {
  const visitor = { kind: 'visitor' } as const
  const { slug: asked } = await params
  const { table, room } = await searchParams
  const event = await getEvent(visitor, asked)
  if (event && event.slug !== asked) redirect(withCurrentQueryString(paths.wallScreen(event.slug), { table, room }))
  const board = event ? await getBoard({ sessionId: null, guest: null }, event.id) : null
  if (!event || !board?.ok) return missingWallPage(asked)

  const {
    me: _me,
    kind: _kind,
    going: _going,
    checkedIn: _checkedIn,
    here: _here,
    present,
    inRoom,
    now,
    joinCode,
    ...view
  } = board.value
  const viewer = { member: null, moderator: false, going: false }
  const address = shareableSiteUrl(env()) + (joinCode ? paths.joinBoard(joinCode) : paths.board(event.slug))
  const { slug, title, startsAt, endsAt, overAt, hasTime, timeZone, hasNotes, notesAreComing, mode } = event
  const offsets = offsetsAround([new Date(startsAt)], timeZone)
  const meeting = { title, startsAt, endsAt, overAt, offsets, hasTime, timeZone, hasNotes, notesAreComing, mode }
  const { next = null } = await loadNextForBoard(visitor, null, event, (await currentSite()).hourCycle)
  return (
    <WallScreen
      first={{ boardId: event.id, now, present, inRoom, viewer, view, me: null, meeting, publicly: true }}
      event={{ slug, ...meeting, next }}
      address={address}
      showsRoomLink={room !== undefined}
      table={Number(table) || undefined}
    />
  )
}
