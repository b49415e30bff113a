import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { LimitedTextInput } from '#components/ui/limited-text-input.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** Leaves room for spaces and hyphens, which a code ignores. */
export const maxTypedCodeLength = 40

/** The form that opens a board by its short code. It works without JavaScript. */
export function FindBoardForm({ typed = '', wrong = false }: { typed?: string; wrong?: boolean }): ReactNode {
  return (
    <Card tone="act">
      <form action={paths.findBoard()} className="grid gap-5">
        <LimitedTextInput
          name="code"
          label={t('Board code')}
          hint={t('Six letters and numbers. It’s on the big screen, or ask the moderator.')}
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          defaultValue={typed}
          limit={maxTypedCodeLength}
          tooLong={t('That’s too long. A board code has 6 characters.')}
          required
          errors={wrong ? [t('No board has this code. Check it, or ask the moderator.')] : []}
        />
        <div>
          <SubmitButton>{t('Go to the board')}</SubmitButton>
        </div>
      </form>
    </Card>
  )
}
