import type { Outcome } from '#components/board/live/command-outbox.ts'
import type { BoardLive, CommandDraft } from '#components/board/live/live-board.ts'
import type { Id } from '#lib/board/model/state'

/** Saves a topic's takeaway, also if the board is closed or reopened while the answer is on its way. */
export async function sendAnswer(
  { run, store }: Pick<BoardLive, 'run' | 'store'>,
  answer: { topicId: Id; text: string },
  place: string,
): Promise<Outcome> {
  const isClosed = () => store.get().view.stage === 'closed'
  const command = (): CommandDraft =>
    isClosed() ? { type: 'add-topic-takeaway', ...answer } : { type: 'add-line', kind: 'takeaway', ...answer }

  const wasClosed = isClosed()
  const outcome = await run(command(), place)
  return outcome.ok || isClosed() === wasClosed ? outcome : run(command(), place)
}
