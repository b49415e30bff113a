import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it, vi } from 'vitest'
import { MessageEditor } from '#components/events/messages/message-editor.tsx'
import { getMessage } from '#domains/events/messages/queries'
import { readTopicTeaser } from '#domains/notes/highlights/queries-teaser'
import { newId } from '#lib/ids'
import { aMember, anEvent, valued } from '#tests/support/community/factories'

const anEventOn = (date: string, title: string) =>
  anEvent({ title, date, startsAt: new Date(`${date}T18:00Z`), endsAt: new Date(`${date}T19:00Z`) })

it('names the event of “People who came last time”, and doesn’t offer them if there is none', async () => {
  const olga = await aMember('Olga', 'organizer')
  const first = await anEventOn('2024-05-02', 'Tea')
  const second = await anEventOn('2024-05-09', 'Coffee')
  const formFor = async ({ id: eventId }: { id: string }) => {
    const id = newId()
    const message = valued(await getMessage(olga, { eventId, id, page: 1 }, readTopicTeaser))
    const actions = { write: vi.fn(), stop: vi.fn(), deleteDraft: vi.fn(), stopWaiting: vi.fn() }
    return renderToStaticMarkup(
      <MessageEditor id={id} message={message} who={olga.id} membersOnly={false} {...actions} />,
    )
  }

  expect(await formFor(second)).toContain('People who came last time: Tea, May 2 (0)')
  expect(await formFor(first)).not.toContain('last time')
})
