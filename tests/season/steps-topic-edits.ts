import { saveNotes } from '#domains/notes/editing/commands'
import { db } from '#lib/db/client'
import { ok } from '#lib/result'
import { openTopic } from '#tests/integration/support/topic-edits'
import { Breach } from '#tests/season/breach'
import { step } from '#tests/season/step'
import { valued } from '#tests/support/community/factories'

export const saveTopicAgainAfterCut = step(
  'A save of a topic of EVENT gets no answer, its new line is cut, and it is sent again',
  {},
  async ({ world: { organizer }, event }) => {
    const read = () => db().notes.findUniqueOrThrow({ where: { eventId: event.id } })
    const { markdown, revision } = await read()
    const topic = await openTopic(organizer, event.id, 0)
    const send = async () => valued(await topic.save(`${topic.text}\n\nTold in private`))

    await send()
    valued(await saveNotes(organizer, event.id, { markdown, revision: revision + 1 }))
    await send()

    const { markdown: after } = await read()
    if (after !== markdown) throw new Breach('What was cut stays cut', after)
    return ok(null)
  },
)
