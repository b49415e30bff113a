'use client'

import { type ReactNode, useEffect, useId, useLayoutEffect, useRef, useState } from 'react'
import { t } from '#lib/translation/t'
import { Button } from './button.tsx'
import { countDeviceTexts, deleteExpiredDeviceTexts } from './device-texts.ts'
import { ignoreEarlyPress } from './ignore-early-press.ts'

type Question = { count: number; answer(deletes: boolean): void }

let showQuestion: ((question: Question) => void) | null = null

/** Whether the person agrees that their unsaved texts are deleted. Asks only if there are any. */
export function askToDeleteDeviceTexts(): Promise<boolean> {
  const count = countDeviceTexts()
  return new Promise((answer) => (count > 0 && showQuestion ? showQuestion({ count, answer }) : answer(count === 0)))
}

/** On every page: deletes the expired texts, and asks before the others are deleted. */
export function DeviceTextsKeeper(): ReactNode {
  const [question, setQuestion] = useState<Question | null>(null)

  useEffect(() => {
    deleteExpiredDeviceTexts()
    showQuestion = setQuestion
  }, [])

  function handleAnswer(deletes: boolean): void {
    question?.answer(deletes)
    setQuestion(null)
  }

  return question && <DeleteQuestion count={question.count} answer={handleAnswer} />
}

function DeleteQuestion({ count, answer }: Question): ReactNode {
  const id = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => dialog.current?.showModal(), [])

  return (
    <dialog
      ref={dialog}
      role="alertdialog"
      aria-labelledby={`${id}-question`}
      aria-describedby={`${id}-text`}
      className="question"
      onClickCapture={ignoreEarlyPress}
      onClose={({ currentTarget }) => answer(currentTarget.returnValue === 'delete')}
    >
      <h2 id={`${id}-question`} className="text-title">
        {t('Delete what isn’t saved?')}
      </h2>
      <p id={`${id}-text`} className="mt-3 text-muted">
        {t(
          '{count, plural, one {# text or vote on this device isn’t saved. Leaving deletes it.} other {# texts or votes on this device aren’t saved. Leaving deletes them.}}',
          { count },
        )}
      </p>
      <div className="answers mt-6 flex flex-wrap gap-3">
        <Button variant="danger" onClick={() => dialog.current?.close('delete')}>
          {t('Delete and leave')}
        </Button>
        <Button variant="secondary" onClick={() => dialog.current?.close()}>
          {t('Cancel')}
        </Button>
      </div>
    </dialog>
  )
}
