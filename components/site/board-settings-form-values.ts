import { defaultThumbVoteSeconds, formatTimeboxes } from '#domains/site/rules-timeboxes'
import type { BoardDefaults } from '#domains/site/view'
import { boardCheckboxes } from './board-settings-checkboxes.ts'

/** The form's values for board settings. `ladder` has a topic's first timebox, and `extensions` the later ones. */
export function boardSettingsFormValuesOf(board: BoardDefaults): Record<string, string> {
  const { votesEach, admission, ladder, romanVoteSeconds: seconds } = board
  const checked = boardCheckboxes()
    .filter(({ name }) => board[name])
    .map(({ name }) => [name, 'on'])
  return {
    votesEach: String(votesEach),
    admission,
    ladder: formatTimeboxes(ladder.slice(0, 1)),
    extensions: formatTimeboxes(ladder.slice(1)),
    romanVoteSeconds: String(seconds || defaultThumbVoteSeconds),
    ...(seconds === 0 && { noThumbLimit: 'on' }),
    ...Object.fromEntries(checked),
  }
}
