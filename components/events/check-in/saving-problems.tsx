import type { ReactNode } from 'react'
import { Notice } from '#components/ui/notice.tsx'
import { tRich } from '#components/ui/t-rich.ts'
import { TextLink } from '#components/ui/text-link.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

type Props = { eventId: string; unsaved: number; signedOut: boolean; refused: string | null }

/** Says why check-ins aren't saved. It lies over the bottom of the screen, where it moves no row. */
export function SavingProblems({ eventId, unsaved, signedOut, refused }: Props): ReactNode {
  return (
    <div className="fixed inset-x-4 bottom-4 z-30 mx-auto grid max-w-[28rem] gap-2 *:shadow-lg">
      {refused ? <Notice tone="error" title={refused} /> : null}
      {signedOut ? (
        <Notice tone="warning" title={t('You’re signed out.')}>
          <p>
            {unsaved > 0 ? `${unsavedCheckInsText(unsaved)} ` : null}
            {tRich('<link>Sign in</link> to go on. Nothing is lost.', {
              link: <TextLink href={paths.signIn(paths.organizeDoor(eventId))} />,
            })}
          </p>
        </Notice>
      ) : null}
      {unsaved > 0 && !signedOut ? (
        <Notice tone="warning" title={unsavedCheckInsText(unsaved)}>
          {t('We’ll keep trying. You can go on, and even reload this page.')}
        </Notice>
      ) : null}
    </div>
  )
}

function unsavedCheckInsText(count: number): string {
  return t('{count, plural, one {# check-in isn’t} other {# check-ins aren’t}} saved yet.', { count })
}
