import type { Metadata } from 'next'
import { redirect } from 'next/navigation'
import type { ReactNode } from 'react'
import { BoardLink, boardAct } from '#components/events/board-link.tsx'
import { HomeActions } from '#components/events/home-actions.tsx'
import { HowItGoes } from '#components/events/how-it-goes.tsx'
import { LaterEvents } from '#components/events/later-events.tsx'
import { NextMeeting } from '#components/events/next-meeting.tsx'
import { HomeRsvp } from '#components/events/rsvp/home-rsvp.tsx'
import { TopicCards } from '#components/events/topic-cards.tsx'
import { Hero } from '#components/layout/hero.tsx'
import { Page, Section } from '#components/layout/page.tsx'
import { SubscribeOffer } from '#components/layout/subscribe-form.tsx'
import { LatestNotes } from '#components/notes/latest-notes.tsx'
import { StartNotice } from '#components/sample/start-notice.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { Cup } from '#components/ui/cup.tsx'
import { Empty } from '#components/ui/empty.tsx'
import { TextLink } from '#components/ui/text-link.tsx'
import { readerZone } from '#lib/auth/actor'
import { currentActor, currentCookies } from '#lib/auth/current'
import { getTopicsOf } from '#lib/board/queries'
import { zoneName } from '#lib/date-format'
import { getRememberedSeat } from '#lib/events/announcements/invitation'
import { getNextEvent } from '#lib/events/queries'
import { getLaterEvents } from '#lib/events/queries-lists'
import { seatsInvite, seatsTaken } from '#lib/events/seats/view'
import { listNotes } from '#lib/notes/queries'
import { paths } from '#lib/paths'
import { getSubscribed } from '#lib/people/subscriptions/queries'
import { currentSite } from '#lib/site/current'
import { mayEditSite } from '#lib/site/policy'
import { defaultHeadline } from '#lib/site/view'

export const metadata: Metadata = { alternates: { canonical: paths.home() } }

export default async function HomePage(): Promise<ReactNode> {
  const actor = await currentActor()
  const [site, next, notes, subscribed] = await Promise.all([
    currentSite(),
    getNextEvent(actor),
    listNotes(actor),
    getSubscribed(actor),
  ])
  if (site.stage === 'empty' && mayEditSite(actor)) redirect(paths.welcome())
  const [board, later] = next
    ? await Promise.all([getTopicsOf(actor, next.id), getLaterEvents(actor, next, 3)])
    : [null, []]
  const remembered = next && (await getRememberedSeat(actor, await currentCookies(), next.id))
  const state = next?.mine?.state ?? remembered?.state
  const held = board?.stage === 'closed'
  return (
    <Page flush>
      <StartNotice stage={site.stage} />
      <Hero
        kicker={[site.name, site.frequency, zoneName(site.timeZone)].filter(Boolean).join(' · ')}
        title={<bdi>{site.headline || defaultHeadline}</bdi>}
        lead={
          site.tagline ||
          'One hour, a handful of topics, five minutes each. When the cup is empty, the room decides: another sip, or the next topic.'
        }
        actions={
          <>
            {next && board?.stage === 'running' ? (
              <BoardLink slug={next.slug} board={board} />
            ) : (
              <HomeActions next={held ? null : next} state={state} later={later} signedIn={actor.kind === 'member'} />
            )}
            <ButtonLink href={paths.howItGoes()} variant="secondary">
              How it works
            </ButtonLink>
          </>
        }
        figure={
          <figure className="grid w-full max-w-80 justify-items-center gap-4">
            <Cup
              total={next?.capacity ?? Math.max(next?.going ?? 0, 7)}
              filled={next?.going ?? 0}
              label={next ? seatsTaken(next) : 'An empty table'}
            />
            {next && !held ? (
              <figcaption className="fact max-w-[26ch] text-center text-balance text-muted">
                {seatsInvite(next)}
              </figcaption>
            ) : null}
          </figure>
        }
      />
      <div className="frame pt-14">
        {board && board.topics.length > 0 && next && !held ? (
          <Section
            title="Next on the table"
            aside={<TextLink href={paths.board(next.slug)}>{boardAct(board)}</TextLink>}
          >
            <TopicCards topics={board.topics.slice(0, 3)} />
          </Section>
        ) : null}
        <Section title="Next event">
          {next ? (
            <div className="grid items-start gap-6 lg:grid-cols-[minmax(0,1fr)_22rem]">
              <div className="grid gap-6 self-stretch">
                <NextMeeting
                  event={next}
                  state={state}
                  readerZone={readerZone(actor)}
                  board={held || (board && board.topics.length > 0) ? undefined : board}
                />
                <LaterEvents events={later} />
              </div>
              {held ? null : <HomeRsvp event={next} state={state} signedIn={actor.kind === 'member'} />}
            </div>
          ) : (
            <Empty>No event on the calendar yet. We’ll post the next date here.</Empty>
          )}
        </Section>
        {subscribed ? null : (
          <Section title={next ? 'Can’t make it this time?' : 'Be the first to know'}>
            <SubscribeOffer subscribed={subscribed} source="home" />
          </Section>
        )}
        <Section title="How it works" aside={<TextLink href={paths.howItGoes()}>More about the format</TextLink>}>
          <HowItGoes />
        </Section>
        {notes.length > 0 ? (
          <Section title="Latest notes" aside={<TextLink href={paths.allNotes()}>See all notes</TextLink>}>
            <LatestNotes notes={notes.slice(0, 3)} />
          </Section>
        ) : null}
      </div>
    </Page>
  )
}
