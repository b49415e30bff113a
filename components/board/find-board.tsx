import type { ReactNode } from 'react'
import { Card } from '#components/ui/card.tsx'
import { TextInput } from '#components/ui/field.tsx'
import { SubmitButton } from '#components/ui/submit-button.tsx'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The form that opens a board by its short code. It works without JavaScript. */
export function FindBoardForm({ wrong = false }: { wrong?: boolean }): ReactNode {
  return (
    <Card tone="act">
      <form action={paths.findBoard()} className="grid gap-5">
        <TextInput
          name="code"
          label={t('Board code')}
          hint={t('Six letters and numbers. It’s on the big screen, or ask the moderator.')}
          autoComplete="off"
          autoCapitalize="characters"
          spellCheck={false}
          maxLength={40}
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
