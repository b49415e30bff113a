import { formatTimeboxes } from '#lib/site/rules-timeboxes'
import { type BoardDefaults, defaultBoard } from '#lib/site/view'
import { boardCheckboxes } from './board-checkboxes.ts'

/** The field `ladder` has the minutes per topic, and `extensions` has the extra minutes. */
export function boardSettingsFormValuesOf(board: BoardDefaults): Record<string, string> {
  const { votesEach, admission, ladder, romanVoteSeconds: seconds } = board
  const checked = boardCheckboxes.filter(({ name }) => board[name]).map(({ name }) => [name, 'on'])
  return {
    votesEach: String(votesEach),
    admission,
    ladder: formatTimeboxes(ladder.slice(0, 1)),
    extensions: formatTimeboxes(ladder.slice(1)),
    romanVoteSeconds: String(seconds || defaultBoard.romanVoteSeconds),
    ...(seconds === 0 && { noThumbLimit: 'on' }),
    ...Object.fromEntries(checked),
  }
}
