// What only moderators and those who run a table need. `useRunControls` loads it on demand.

export { EarlyStartNotice } from '#components/board/early-start-notice.tsx'
export { PhaseMenu } from '#components/board/header/phase-menu.tsx'
export { TopicDragging } from '#components/board/topics/topic-dragging.tsx'
export { NextSpeakerButton, TimerButtons } from './discussion-buttons.tsx'
export { LastActionWithUndo, UndoIconButton } from './last-action-with-undo.tsx'
export { NextStepButton, TopicStepButton } from './next-step.tsx'
